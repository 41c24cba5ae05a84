/** Images whose manifest has schema 1. */
const SCHEMA_1: readonly RegExp[] = [
  // Inferred: these are older than schema 2 (February 2016). See docker-library/official-images#1277.
  /^nginx:1\.(?:[67](?:\.\d+)?|8\.0|9\.\d)$/,
  // docker/cli#4938
  /^ubuntu:10\.04$/,
  // kubernetes/website#52702, progrium/docker-stress#3, kata-containers/kata-containers#10517
  /^(?:radial\/busyboxplus|progrium\/stress|ymqytw\/nginxhttps):/,
  // pulumi/pulumi-kubernetes#3917, kubernetes/website#47832, kubernetes/registry.k8s.io#295
  /^(?:registry\.k8s\.io|k8s\.gcr\.io|gcr\.io\/google[-_]containers)\/(?:redis:e2e|echoserver:1\.4|busybox:latest)$/,
];

/** Tags that were deleted from Docker Hub, and what replaces them. */
const DELETED: readonly (readonly [RegExp, string])[] = [
  // Exact versions and early-access builds remain: docker-library/openjdk#550.
  [/^openjdk:(?!\d+[.ub]\d|.*\b(?:ea|rc|b\d+)\b).+/, 'eclipse-temurin'],
  // Published logs show "manifest unknown" for the next two.
  [/^java:8$/, 'eclipse-temurin'],
  [/^jenkins:latest$/, 'jenkins/jenkins:lts'],
  // bitnami/containers#83267
  [/^bitnami\/(?!sealed-secrets)([\w-]+:\d.*)/, 'bitnamilegacy/$1'],
];

/** Why a real pull would fail. */
interface RetiredImage {
  readonly kind: 'oldFormat' | 'removed';
  /** The name without Docker Hub's prefix. */
  readonly image: string;
  readonly replacement?: string;
}

/** Returns why an image, given by its full name, can be pulled only here; undefined for any other. */
export function retiredImage(fullName: string): RetiredImage | undefined {
  const image = fullName.replace(/^docker\.io\/(?:library\/)?/, '');
  if (SCHEMA_1.some((pattern) => pattern.test(image))) return { kind: 'oldFormat', image };
  const row = DELETED.find(([pattern]) => pattern.test(image));
  return row && { kind: 'removed', image, replacement: image.replace(...row) };
}
