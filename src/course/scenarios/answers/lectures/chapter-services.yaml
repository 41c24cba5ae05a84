labels: 'true'
container-port: 'false'
localhost: tools
same-cluster: shared
