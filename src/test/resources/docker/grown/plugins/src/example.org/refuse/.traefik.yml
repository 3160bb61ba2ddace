displayName: Refuse
type: middleware
import: example.org/refuse
summary: Answers with a status of its own.
testData: {}
