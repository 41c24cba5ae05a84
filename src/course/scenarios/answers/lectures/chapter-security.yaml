no-deny: 'true'
namespaces: 'true'
egress: 'false'
non-root: 'none'
