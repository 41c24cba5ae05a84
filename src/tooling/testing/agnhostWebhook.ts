const NAME = 'hook.hooks.svc';

/**
 * The terminal's commands that run `agnhost webhook` behind the Service `hooks/hook`, port 443.
 *
 * A learner gets a certificate in the same way, and so does a user of a real cluster: one
 * `openssl req -x509` makes a self-signed certificate, which is also its own `caBundle`
 * (`base64 -w0 hook.crt`). Go ignores the common name, so `-addext` must name
 * `SERVICE.NAMESPACE.svc`. In the browser the files are placeholders, which a real cluster refuses,
 * so a manifest for both cannot contain them.
 */
export const INSTALL_WEBHOOK = `kubectl create namespace hooks
openssl req -x509 -nodes -newkey rsa:2048 -days 365 -keyout hook.key -out hook.crt \\
  -subj /CN=${NAME} -addext subjectAltName=DNS:${NAME} 2>/dev/null
kubectl create secret tls hook -n hooks --cert hook.crt --key hook.key
kubectl apply -n hooks -f - <<END
apiVersion: apps/v1
kind: Deployment
metadata: { name: hook }
spec:
  selector: { matchLabels: { app: hook } }
  template:
    metadata: { labels: { app: hook } }
    spec:
      containers:
        - name: hook
          image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
          args: [webhook, --tls-cert-file=/tls/tls.crt, --tls-private-key-file=/tls/tls.key,
            --port=8443, --sidecar-image=nginx, -v=2]
          readinessProbe: { httpGet: { scheme: HTTPS, port: 8443, path: /readyz }, periodSeconds: 1 }
          volumeMounts: [{ name: tls, mountPath: /tls }]
      volumes: [{ name: tls, secret: { secretName: hook } }]
END
kubectl expose deployment hook -n hooks --port 443 --target-port 8443
kubectl rollout status deployment/hook -n hooks
sleep 2`;

/** A webhook that calls a path of agnhost. Other fields, also `rules`, replace those of the webhook. */
export interface AgnhostHook {
  readonly path: string;
  /** Of any group, version and operation. */
  readonly resources: readonly string[];
  readonly [field: string]: unknown;
}

/**
 * Returns the command that applies a configuration, after `INSTALL_WEBHOOK`. Its webhooks are
 * called `NAME-0.example.com` and so on.
 */
export function registerWebhooks(
  phase: 'Mutating' | 'Validating',
  name: string,
  ...hooks: readonly AgnhostHook[]
): string {
  const webhooks = hooks.map(({ path, resources, ...fields }, i) => ({
    name: `${name}-${i}.example.com`,
    clientConfig: {
      service: { namespace: 'hooks', name: 'hook', path },
      caBundle: '$(base64 -w0 hook.crt)',
    },
    rules: [{ apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources }],
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
    ...fields,
  }));
  const configuration = {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: `${phase}WebhookConfiguration`,
    metadata: { name },
    webhooks,
  };
  return `kubectl apply -f - <<END\n${JSON.stringify(configuration)}\nEND`;
}
