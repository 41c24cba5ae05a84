/** Where the makers of the terminal's tools publish their programs, scripts and packages. */
const INSTALLERS: Readonly<Record<string, RegExp>> = {
  helm: /\/(?:get\.helm\.sh\/|baltocdn\.com\/helm\/|helm-linux\/|get[-_]helm(?:-\d|\.sh)$|helm\/[^/]+\/scripts\/get$)/,
  kubectl:
    /\/(?:dl\.k8s\.io|kubernetes-release)\/release\/(?:stable\.txt|[^/]*\/bin\/\w+\/\w+\/kubectl(?:\.\w+)?)$/,
  kind: /\/kind-(?:linux|darwin|windows)-\w+$/,
  minikube: /\/minikube(?:-(?:linux|darwin|windows)-|[-_]latest[._])[\w.]+$/,
  docker: /\/(?:get|download)\.docker\.com(?:\/|$)/,
};

/** Returns a line of advice if an address serves to install a tool that the terminal has; otherwise ''. */
export function installerHint(address: string): string {
  const tool = Object.keys(INSTALLERS).find((name) => INSTALLERS[name]!.test(address));
  return tool ? `hint: ${tool} is already installed here, so you can skip its installation\n` : '';
}
