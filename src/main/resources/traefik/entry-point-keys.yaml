# An entry point of Traefik 3.0 to 3.8, as its API shows it. The form is that of keys.yaml.
address: text
asDefault, reusePort, allowACMEByPass: truth
transport:
  lifeCycle: {requestAcceptGraceTimeout: duration, graceTimeOut: duration}
  respondingTimeouts: {readTimeout: duration, writeTimeout: duration, idleTimeout: duration}
  keepAliveMaxTime: duration
  keepAliveMaxRequests: whole
proxyProtocol?: {insecure: truth, trustedIPs: texts}
forwardedHeaders?:
  insecure, notAppendXForwardedFor, addXForwardedSchemeHeaders: truth
  trustedIPs, connection: texts
http?:
  redirections:
    entryPoint: {to: text, scheme: text, permanent: truth, priority: whole}
  middlewares: texts
  tls?:
    options, certResolver: text
    domains: [{main: text, sans: texts}]
  encodedCharacters?:
    allowEncodedSlash, allowEncodedBackSlash, allowEncodedNullCharacter, allowEncodedSemicolon: truth
    allowEncodedPercent, allowEncodedQuestionMark, allowEncodedHash: truth
  encodeQuerySemicolons, sanitizePath: truth
  maxHeaderBytes, maxHeaderValueCount: whole
  aliasHeadersStrategy, underscoreHeadersStrategy: text
http2: {maxConcurrentStreams: whole, maxDecoderHeaderTableSize: whole, maxEncoderHeaderTableSize: whole}
http3?: {advertisedPort: whole}
udp: {timeout: duration}
observability:
  accessLogs, metrics, tracing: truth
  traceVerbosity: text
