# What the build cannot read from the REST resources: the routes that Quarkus serves, and the form of errors.
openapi: 3.1.0
paths:
  /health:
    get:
      summary: All health checks
      tags: [Health]
      responses:
        "200": {$ref: "#/components/responses/Healthy"}
        "503": {$ref: "#/components/responses/Unhealthy"}
  /health/live:
    get:
      summary: Whether Outrider's threads run
      tags: [Health]
      responses:
        "200": {$ref: "#/components/responses/Healthy"}
        "503": {$ref: "#/components/responses/Unhealthy"}
  /health/ready:
    get:
      summary: Whether a registry is loaded, HAProxy answers, and the node belongs to its fleet
      tags: [Health]
      responses:
        "200": {$ref: "#/components/responses/Healthy"}
        "503": {$ref: "#/components/responses/Unhealthy"}
  /health/started:
    get:
      summary: Whether the first registry was loaded
      tags: [Health]
      responses:
        "200": {$ref: "#/components/responses/Healthy"}
        "503": {$ref: "#/components/responses/Unhealthy"}
  /metrics/meters:
    get:
      summary: The metrics without those of single backends
      tags: [Metrics Resource]
      responses:
        "200":
          description: OK
          content:
            text/plain: {schema: {type: string}}
            application/openmetrics-text: {schema: {type: string}}
        "406": {description: The request accepts neither of the two formats. The answer has no body.}
components:
  responses:
    Healthy:
      description: All checks pass
      content:
        application/json: {schema: {$ref: "#/components/schemas/Health"}}
    Unhealthy:
      description: A check fails
      content:
        application/json: {schema: {$ref: "#/components/schemas/Health"}}
    Refused:
      description: >-
        The request is refused, for example for its token (401, 403, 429), its size (413) or its Host header (421). A browser that may
        not read gets plain text. A request that is malformed or too large may get no body.
      content:
        application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}
        text/plain: {schema: {type: string}}
    Failed:
      description: Outrider cannot answer now
      content:
        application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}
  schemas:
    Problem:
      description: An error in the form of RFC 9457
      type: object
      properties:
        type: {type: string}
        title: {type: string}
        status: {type: integer}
        detail: {type: string}
        consents:
          description: The fields of the request that would let a refused drain begin
          type: [array, "null"]
          items: {type: string, enum: [move_primary, accept_downtime, force]}
    Health:
      type: object
      properties:
        status: {type: string, enum: [UP, DOWN]}
        checks:
          type: array
          items:
            type: object
            required: [name, status]
            properties:
              name: {type: string}
              status: {type: string, enum: [UP, DOWN]}
              data: {type: object}
