no-proxy: '12'
keep-alive: '1'
retry: 'none'
modes: 'iptables ipvs nftables'
