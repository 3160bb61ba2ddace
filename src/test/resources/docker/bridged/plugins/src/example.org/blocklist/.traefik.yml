displayName: Blocklist
type: middleware
import: example.org/blocklist
summary: Refuses one address.
testData: {}
