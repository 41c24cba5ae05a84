- picture: { view: application, select: Deployment/default/zeta }
  shows: zeta
- picture: { view: application, select: CronJob/default/report }
  shows: report-
- picture: { view: application, stop: 99 }
  shows: zeta
  do: [run: kubectl exec client -- wget -qO- zeta]
- picture: { view: service, select: Service/default/zeta }
  shows: zeta
