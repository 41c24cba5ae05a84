owners: 'false'
old-pods: 'false'
