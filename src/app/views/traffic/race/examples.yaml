- picture: { view: race, select: Service/default/zeta, services: 5000, backend: iptables-nft }
  shows: nftables
