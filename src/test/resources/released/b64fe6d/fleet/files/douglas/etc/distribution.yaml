method: git
repo: /var/opt/douglas/repository
