/** Flags of kubectl 1.36 that are refused by name, by verb; '' lists those of all verbs. */
const UNMODELLED: Readonly<Record<string, string>> = {
  '': 'as-user-extra kuberc log-flush-frequency password profile profile-output tls-server-name username vmodule',
  'api-resources': 'show-managed-fields',
  apply: 'applyset openapi-patch subresource',
  attach: 'detach-keys',
  'config set': 'set-raw-bytes',
  'config set-credentials':
    'auth-provider auth-provider-arg exec-api-version exec-arg exec-command exec-env exec-interactive-mode exec-provide-cluster-info',
  'config view': 'merge show-managed-fields',
  create: 'windows-line-endings',
  debug: 'filename',
  diff: 'prune-allowlist',
  edit: 'allow-missing-template-keys field-manager output-patch save-config show-managed-fields subresource template windows-line-endings',
  exec: 'filename',
  kustomize:
    'as-current-user enable-alpha-plugins enable-helm enable-managedby-label env helm-api-versions helm-command helm-debug helm-kube-version mount network network-name reorder',
  logs: 'insecure-skip-tls-verify-backend',
  proxy:
    'accept-paths api-prefix append-server-path disable-filter keepalive reject-methods reject-paths unix-socket www www-prefix',
  replace: 'subresource',
  run: 'cascade detach-keys filename kustomize recursive',
  'set env': 'resolve',
  top: 'show-swap',
  wait: 'local',
};

/** Returns whether the real kubectl has a flag that a verb's table lacks. */
export function isUnmodelledFlag(verb: string, name: string): boolean {
  const own = UNMODELLED[verb.replace(/^top .*/, 'top')] ?? '';
  return ` ${UNMODELLED['']} ${own} `.includes(` ${name} `);
}
