# All checks pass, but requests through node1's Traefik get 503. The verdict believes the requests.
- requests_fail: www.example.org
