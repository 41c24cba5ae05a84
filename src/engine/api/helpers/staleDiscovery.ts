/** Returns client-go's error for group versions whose servers are unavailable. Models: ErrGroupDiscoveryFailed */
export function staleDiscoveryError(groupVersions: readonly string[]): string {
  const each = groupVersions.map(
    (version) => `${version}: stale GroupVersion discovery: ${version}`,
  );
  return `unable to retrieve the complete list of server APIs: ${each.sort().join(', ')}`;
}

/** The media type of aggregated discovery. */
export const AGGREGATED = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';

/** An APIGroupDiscoveryList, as far as it is read here. */
interface Discovery {
  readonly items?: readonly {
    readonly metadata: { readonly name?: string };
    readonly versions: readonly { readonly version: string; readonly freshness: string }[];
  }[];
}

/** Returns the stale group versions in a document of aggregated discovery. */
export function staleVersions(document: unknown): readonly string[] {
  return ((document as Discovery).items ?? []).flatMap(({ metadata, versions }) =>
    versions.filter((v) => v.freshness === 'Stale').map((v) => `${metadata.name}/${v.version}`),
  );
}
