// A user's script. Its output with 1.1.0 is in 1.1.0-shop.script.txt.
export async function script(createCluster) {
  const cluster = await createCluster({ controlPlanes: 1, nodes: 2 });
  const kubectl = async (line) => (await cluster.kubectl(line)).stdout;
  await kubectl('run db --image=postgres:17 --env=POSTGRES_PASSWORD=example');
  await kubectl('create deployment web --image=nginx:1.27 --replicas=3');
  await kubectl('create deployment app --image=tomcat:10');
  await kubectl('expose deployment web --port=80');
  await cluster.advance('30s');
  const [pod] = (await kubectl('get pods -l app=web -o name')).split('\n');
  const { exitCode } = await cluster.kubectl(`delete ${pod} --timeout=5s`);
  await kubectl('set image deployment/web nginx=nginx:1.28');
  await cluster.advance('20s');
  return [
    `delete: ${exitCode}\n`,
    await kubectl('exec db -- pg_isready'),
    await kubectl('rollout status deployment/web'),
    await kubectl('get deployments -o custom-columns=N:.metadata.name,R:.status.readyReplicas'),
    await kubectl('exec deployment/web -- curl -sI web | grep Server'),
  ].join('');
}
