http:
  middlewares:
    login: {basicAuth: {usersFile: /etc/traefik/users}}
    limit: {rateLimit: {average: 20}}
