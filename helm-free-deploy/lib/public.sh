# shellcheck shell=bash disable=SC2034 # settings.sh reads GIVEN
# Whether the internet reaches a node. No address shows that, so only the owner says it. Sourced by settings.sh.

# Prints yes or no. An empty answer counts as none.
ask_whether_public() { # NODE INPUT
    local answer='' question="Does the internet reach $1, directly or by a forwarded port, a tunnel or a load balancer?"
    until [[ ${answer,,} =~ ^(y|yes|n|no)$ ]]; do
        if [ "$2" = no ] || ! read -r -p "$question [y/n] " answer; then die "nothing was changed. $question If so, give --public, and otherwise --private"; fi
    done
    if [[ $answer == [yY]* ]]; then echo yes; else echo no; fi
}

settle_public() { # INPUT
    if [ -n "${SETTINGS[PUBLIC]}" ] || ! is_new_node || ! runs_outrider; then return; fi
    SETTINGS[PUBLIC]=$(ask_whether_public "${SETTINGS[NODE]}" "$1")
    GIVEN[PUBLIC]=${SETTINGS[PUBLIC]}
}

public_line() {
    case ${SETTINGS[PUBLIC]} in
        yes) echo "public: true" ;;
        no) echo "public: false" ;;
    esac
}
