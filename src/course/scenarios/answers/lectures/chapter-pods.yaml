created: 'stored'
restart: '1'
typo: 'kubelet'
local-image: 'false'
