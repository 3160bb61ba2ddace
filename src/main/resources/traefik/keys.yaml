# The dynamic configuration of Traefik 3.0 to 3.8, by its own types.
#
#   one, other: text     keys of one form: text, texts, whole, truth, duration, or any for what only a plugin knows
#   since 3.6:           keys that this release brought; an earlier one drops the whole file for them
#   key?:                a mapping that may be {} or true; any other that is empty makes Traefik refuse the file
#   NAME:                whatever name the user gives
#   [{…}]                a list of such mappings
#
# A newer Traefik may know keys that are not here: they are refused. A user who needs them gives the template a validate
# command, which then replaces Outrider's check.
http:
  routers:
    NAME:
      entryPoints, middlewares: texts
      service, rule, ruleSyntax: text
      priority: whole
      tls?:
        options, certResolver: text
        domains: [&domain {main: text, sans: texts}]
      since 3.3:
        observability:
          accessLogs, metrics, tracing: truth
          since 3.5: {traceVerbosity: text}
      since 3.6: {parentRefs: texts}
      since 3.8: {respondingTimeouts: {readTimeout: duration, writeTimeout: duration}}

  services:
    NAME:
      loadBalancer:
        servers: [{url: text, weight: whole, since 3.2: {preservePath: truth}}]
        serversTransport: text
        passHostHeader: truth
        sticky?: &sticky
          cookie?:
            name, sameSite: text
            secure, httpOnly: truth
            maxAge: whole
            since 3.3: {path: text}
            since 3.4: {domain: text}
        healthCheck:
          scheme, mode, path, method, hostname: text
          status, port: whole
          interval, timeout: duration
          followRedirects: truth
          headers: {NAME: text}
          since 3.5: {unhealthyInterval: duration}
        responseForwarding: {flushInterval: duration}
        since 3.4: {strategy: text}
        since 3.6: {passiveHealthCheck: {failureWindow: duration, maxFailedAttempts: whole}}
      # An empty healthCheck makes a service follow the health of its child services.
      failover:
        service, fallback: text
        healthCheck?: {}
        since 3.7: {errors: {status: texts, maxRequestBodyBytes: whole}}
      weighted:
        services: &children [{name: text, weight: whole}]
        sticky?: *sticky
        healthCheck?: {}
      mirroring:
        service: text
        maxBodySize: whole
        mirrors: [{name: text, percent: whole}]
        healthCheck?: {}
        since 3.2: {mirrorBody: truth}
        since 3.8: {streamBody: truth}
      since 3.6:
        highestRandomWeight:
          services: *children
          healthCheck?: {}
      since 3.7: {middlewares: texts}

  middlewares:
    NAME:
      addPrefix: {prefix: text}
      basicAuth, digestAuth:
        users: texts
        usersFile, realm, headerField: text
        removeHeader: truth
      buffering:
        maxRequestBodyBytes, memRequestBodyBytes, maxResponseBodyBytes, memResponseBodyBytes: whole
        retryExpression: text
        since 3.8: {disableRequestBuffer: truth, disableResponseBuffer: truth}
      chain: {middlewares: texts}
      circuitBreaker:
        expression: text
        checkPeriod, fallbackDuration, recoveryDuration: duration
        responseCode: whole
      compress?:
        excludedContentTypes, includedContentTypes: texts
        minResponseBodyBytes: whole
        since 3.0.2: {defaultEncoding: text}
        since 3.2: {encodings: texts}
      contentType?: {autoDetect: truth}
      errors:
        status: texts
        service, query: text
        since 3.4: {statusRewrites: {NAME: whole}}
        since 3.6.15: {errorRequestHeaders: texts}
      forwardAuth:
        address, authResponseHeadersRegex: text
        tls: {ca: text, cert: text, key: text, insecureSkipVerify: truth, caOptional: truth}
        trustForwardHeader: truth
        authResponseHeaders, authRequestHeaders, addAuthCookiesToResponse: texts
        since 3.2: {headerField: text}
        since 3.3:
          forwardBody, preserveLocationHeader: truth
          maxBodySize: whole
        since 3.4: {preserveRequestMethod: truth}
        since 3.6.9: {maxResponseBodySize: whole}
        since 3.7: {authSigninURL: text}
      grpcWeb: {allowOrigins: texts}
      headers:
        customRequestHeaders, customResponseHeaders, sslProxyHeaders: {NAME: text}
        accessControlAllowHeaders, accessControlAllowMethods, accessControlExposeHeaders: texts
        accessControlAllowOriginList, accessControlAllowOriginListRegex: texts
        allowedHosts, hostsProxyHeaders: texts
        accessControlMaxAge, stsSeconds: whole
        accessControlAllowCredentials, addVaryHeader, stsIncludeSubdomains, stsPreload, forceSTSHeader: truth
        frameDeny, contentTypeNosniff, browserXssFilter, isDevelopment: truth
        sslRedirect, sslTemporaryRedirect, sslForceHost: truth
        customFrameOptionsValue, customBrowserXSSValue, contentSecurityPolicy, publicKey: text
        referrerPolicy, permissionsPolicy, featurePolicy, sslHost: text
        since 3.1: {contentSecurityPolicyReportOnly: text}
      ipAllowList:
        sourceRange: texts
        ipStrategy?: &ipStrategy
          depth: whole
          excludedIPs: texts
          since 3.2: {ipv6Subnet: whole}
        rejectStatusCode: whole
      ipWhiteList:
        sourceRange: texts
        ipStrategy?: *ipStrategy
      inFlightReq:
        amount: whole
        sourceCriterion: &source
          ipStrategy: *ipStrategy
          requestHeaderName: text
          requestHost: truth
      passTLSClientCert:
        pem: truth
        info:
          notAfter, notBefore, sans, serialNumber: truth
          subject:
            country, province, locality, organization, organizationalUnit: truth
            commonName, serialNumber, domainComponent: truth
          issuer:
            country, province, locality, organization: truth
            commonName, serialNumber, domainComponent: truth
      plugin: {NAME: any}
      rateLimit:
        average, burst: whole
        period: duration
        sourceCriterion: *source
        since 3.4:
          redis:
            endpoints: texts
            tls: {ca: text, cert: text, key: text, insecureSkipVerify: truth}
            username, password: text
            db, poolSize, minIdleConns, maxActiveConns: whole
            readTimeout, writeTimeout, dialTimeout: duration
      redirectRegex: {regex: text, replacement: text, permanent: truth}
      redirectScheme: {scheme: text, port: text, permanent: truth}
      replacePath: {path: text}
      replacePathRegex: {regex: text, replacement: text}
      retry:
        attempts: whole
        initialInterval: duration
        since 3.7:
          timeout: duration
          status: texts
          maxRequestBodyBytes: whole
          disableRetryOnNetworkError, retryNonIdempotentMethod: truth
      stripPrefix: {prefixes: texts, forceSlash: truth}
      stripPrefixRegex: {regex: texts}
      since 3.7:
        encodedCharacters:
          allowEncodedSlash, allowEncodedBackSlash, allowEncodedNullCharacter, allowEncodedSemicolon: truth
          allowEncodedPercent, allowEncodedQuestionMark, allowEncodedHash: truth
      since 3.8:
        tap:
          request:
            service, path: text
            recordBody, rejectOnRecordError: truth
            maxRecordBodySize: whole
            timeout: duration
          response: {requestHeaders: texts}

  serversTransports:
    NAME:
      serverName, peerCertURI: text
      insecureSkipVerify, disableHTTP2: truth
      rootCAs: texts
      certificates: &certificates [&certificate {certFile: text, keyFile: text}]
      maxIdleConnsPerHost: whole
      forwardingTimeouts:
        dialTimeout, responseHeaderTimeout, idleConnTimeout, readIdleTimeout, pingTimeout: duration
        since 3.8: {readTimeout: duration, writeTimeout: duration}
      spiffe?: &spiffe {ids: texts, trustDomain: text}
      since 3.7:
        minVersion, maxVersion: text
        cipherSuites: texts
      since 3.7.22: {curvePreferences: texts}
      since 3.8: {peerCertSANs: &peerNames [{type: text, value: text}]}

tcp:
  routers:
    NAME:
      entryPoints, middlewares: texts
      service, rule, ruleSyntax: text
      priority: whole
      tls?:
        passthrough: truth
        options, certResolver: text
        domains: [*domain]

  services:
    NAME:
      loadBalancer:
        servers: [{address: text, tls: truth}]
        serversTransport: text
        terminationDelay: whole
        proxyProtocol?: &proxyProtocol {version: whole}
        since 3.6:
          healthCheck?:
            port: whole
            send, expect: text
            interval, unhealthyInterval, timeout: duration
      weighted:
        services: *children
        since 3.6: {healthCheck?: {}}

  middlewares:
    NAME:
      ipAllowList, ipWhiteList: {sourceRange: texts}
      inFlightConn: {amount: whole}

  serversTransports:
    NAME:
      dialKeepAlive, dialTimeout, terminationDelay: duration
      tls?:
        serverName, peerCertURI: text
        insecureSkipVerify: truth
        rootCAs: texts
        certificates: *certificates
        spiffe?: *spiffe
        since 3.7.22: {minVersion: text, maxVersion: text, cipherSuites: texts, curvePreferences: texts}
        since 3.8: {peerCertSANs: *peerNames}
      since 3.5.2: {proxyProtocol?: *proxyProtocol}

udp:
  routers:
    NAME: {entryPoints: texts, service: text}
  services:
    NAME:
      loadBalancer: {servers: [{address: text}]}
      weighted: {services: *children}

tls:
  certificates: [{certFile: text, keyFile: text, stores: texts}]
  options:
    NAME:
      minVersion, maxVersion: text
      cipherSuites, curvePreferences, alpnProtocols: texts
      clientAuth: {caFiles: texts, clientAuthType: text}
      sniStrict, preferServerCipherSuites: truth
      since 3.4: {disableSessionTickets: truth}
  stores:
    NAME:
      defaultCertificate: *certificate
      defaultGeneratedCert: {resolver: text, domain: *domain}
