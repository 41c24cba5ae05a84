import { RUNTIME_ENDPOINT } from './nodePaths.ts';

/** Returns whether an endpoint names containerd's socket. */
export function isRuntimeEndpoint(endpoint: string): boolean {
  return /^(?:unix:\/\/)?(?:\/var)?\/run\/containerd\/containerd\.sock$/.test(endpoint);
}

/** Returns gRPC's description of a call to a socket that does not exist. */
export function dialError(endpoint = RUNTIME_ENDPOINT): string {
  const dial = `dial unix ${endpoint.replace('unix://', '')}: connect: no such file or directory`;
  return `connection error: desc = "transport: Error while dialing: ${dial}"`;
}

/** Returns why the kubelet or crictl cannot use a runtime that is not there. Models: k8s.io/cri-client */
export function runtimeError(endpoint = RUNTIME_ENDPOINT): string {
  const scheme = /^(\w+):\/\//.exec(endpoint)?.[1] ?? 'unix';
  if (scheme === 'tcp') return 'only support unix socket endpoint';
  if (scheme !== 'unix') return `protocol "${scheme}" not supported`;
  const call = `validate CRI v1 runtime API for endpoint "${endpoint}"`;
  return `validate service connection: ${call}: rpc error: code = Unavailable desc = ${dialError(endpoint)}`;
}
