import type { ProjectFiles } from '../../../../course/lessons/project.ts';
import type { Written } from './projectObjects.ts';
import { isName, valuesOf } from './projectObjects.ts';

// What an operator or a webhook needs on a real cluster, besides `kubectl apply`.

/** Returns those of the names in `mounted` that no file defines as an object of a kind. */
function undefinedNames(
  kind: string,
  mounted: readonly unknown[],
  objects: readonly Written[],
): readonly string[] {
  return [...new Set(mounted.filter(isName))].filter(
    (name) => !objects.some((one) => one.kind === kind && one.name === name),
  );
}

/** The folder's custom resources are rejected until their definitions are established. */
export function definitionCommands(objects: readonly Written[]): readonly string[] {
  return objects
    .filter(({ kind, file }) => kind === 'CustomResourceDefinition' && /^\w[\w./-]*$/.test(file))
    .flatMap(({ name, file }) => [
      `kubectl apply -f ${file}`,
      `kubectl wait --for=condition=Established crd/${name}`,
    ]);
}

/** A folder with scripts fills the ConfigMap that its Pods mount and no file defines. */
export function scriptCommands(
  project: string,
  files: ProjectFiles,
  objects: readonly Written[],
): readonly string[] {
  if (!Object.keys(files).some((name) => name.endsWith('.sh'))) return [];
  const inDefault = objects.filter(({ namespace }) => namespace === 'default');
  const mounted = valuesOf('name', valuesOf('configMap', inDefault));
  return undefinedNames('ConfigMap', mounted, inDefault).map(
    (name) => `kubectl create configmap ${name} --from-file=${project}/`,
  );
}

/** Returns the webhooks that call a Service, each with the place of its `caBundle`. */
function webhooksIn(objects: readonly Written[]) {
  return objects
    .filter(({ kind }) => /^(?:Mutating|Validating)WebhookConfiguration$/.test(kind))
    .flatMap((configuration) =>
      valuesOf('webhooks', configuration.object)
        .flat()
        .flatMap((webhook, index) => {
          const service = valuesOf('service', webhook);
          const [[name], [namespace]] = [valuesOf('name', service), valuesOf('namespace', service)];
          const field = `/webhooks/${index}/clientConfig/caBundle`;
          return isName(name) && isName(namespace) ? { configuration, name, namespace, field } : [];
        }),
    );
}

/** The simulator's certificates are placeholders, so a webhook's server needs a new one in the Secret that it mounts. */
export function certificateCommands(objects: readonly Written[]): readonly string[] {
  const webhooks = webhooksIn(objects);
  return objects.flatMap(({ kind, namespace, name, object }) => {
    const served = webhooks.filter((webhook) => webhook.namespace === namespace);
    const [secret] = undefinedNames('Secret', valuesOf('secretName', object), objects);
    if (kind !== 'Deployment' || !secret || served.length === 0) return [];
    const hosts = new Set(served.map((webhook) => `DNS:${webhook.name}.${namespace}.svc`));
    const certificate = `$(kubectl get secret ${secret} -n ${namespace} -o jsonpath='{.data.tls\\.crt}')`;
    return [
      `openssl req -x509 -nodes -newkey rsa:2048 -days 365 -keyout tls.key -out tls.crt -subj /CN=${name} -addext subjectAltName=${[...hosts].join()}`,
      `kubectl create secret tls ${secret} -n ${namespace} --cert=tls.crt --key=tls.key`,
      ...served.map(
        ({ configuration, field }) =>
          `kubectl patch ${configuration.kind.toLowerCase()} ${configuration.name} --type=json -p "[{op: add, path: ${field}, value: ${certificate}}]"`,
      ),
      `kubectl rollout status deployment/${name} -n ${namespace}`,
    ];
  });
}
