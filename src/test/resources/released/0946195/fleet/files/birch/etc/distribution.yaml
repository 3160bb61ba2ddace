method: peers
