other-node: 'true'
no-controller: nothing
by-ip: '404'
same-path: kept
