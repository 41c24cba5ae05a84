never-ends: 'false'
