- picture: { show: service, subject: Service/default/zeta }
  shows: zeta
