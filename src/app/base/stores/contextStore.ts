import { create } from 'zustand';

/** kubectl's context: the current profile and its namespace. */
interface Context {
  /** The open profile. */
  readonly profile: string;
  /** By profile, where another namespace than `default` was chosen. */
  readonly namespaces: Readonly<Record<string, string>>;
}

export const useContextOf = create<Context>(() => ({ profile: 'lab', namespaces: {} }));

/** Returns the default namespace for kubectl and Apply. */
export function namespaceOf({ profile, namespaces }: Context): string {
  return namespaces[profile] ?? 'default';
}

/** Sets the namespace of a profile, by default the open one. */
export function chooseNamespace(namespace: string, of?: string): void {
  useContextOf.setState(({ profile, namespaces }) => ({
    namespaces: { ...namespaces, [of ?? profile]: namespace },
  }));
}

/** Records which profile is open. */
export function setOpenProfile(profile: string): void {
  useContextOf.setState({ profile });
}

/** Takes over the namespaces that an earlier visit chose. */
export function restoreNamespaces(namespaces: Context['namespaces']): void {
  useContextOf.setState({ namespaces });
}
