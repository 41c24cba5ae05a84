import { ROOT_KUBECONFIG } from '../../engine/api/kubeconfig/administrator.ts';
import { childPath } from '../../engine/shell/paths.ts';
import { fileNode } from '../../engine/shell/fileNodes.ts';
import type { FileNode } from '../../engine/shell/FileSystem.ts';
import type { KubeConfig } from '../kubectl/cli/Command.ts';
import type { ConfigFile } from '../kubectl/cli/ConfigFile.ts';
import { configText, profileConfig, readConfig, SECTIONS } from '../kubectl/cli/ConfigFile.ts';
import { textAt } from '../kubectl/print/read.ts';
import type { Storable } from './Storable.ts';

/** The names in kubeadm's kubeconfig, which documentation and exercises assume. */
export const KUBEADM_NAMES = { context: 'kubernetes-admin@kubernetes', cluster: 'kubernetes' };

/** The file, and what it was last brought in line with. */
export interface SavedKubeconfig {
  readonly node: FileNode | undefined;
  readonly seen: Pick<KubeConfig, 'context' | 'namespace'>;
  readonly profiles: readonly string[];
}

const files = new WeakMap<KubeConfig, OwnKubeconfig>();

/** Returns the paths of `~/.kube/config`. Scripts that name root's file work with any home. */
export function kubeconfigPaths(home: string): readonly string[] {
  return [childPath(home, '.kube/config'), ROOT_KUBECONFIG];
}

/** Returns the `~/.kube/config` that all shells with a configuration share. */
export function ownKubeconfig(config: KubeConfig): OwnKubeconfig {
  if (!files.has(config)) files.set(config, new OwnKubeconfig(config));
  return files.get(config)!;
}

/** Returns a field of the context in use. */
const inUse = (file: ConfigFile | undefined, field: string): string =>
  textAt(file?.context.get(file.current), field);

/**
 * The terminal's `~/.kube/config`. The user may write anything to it. It is edited as minikube would
 * when a profile is opened or a namespace chosen elsewhere, and passes its own choices back.
 */
export class OwnKubeconfig implements Storable<SavedKubeconfig> {
  onChange: (() => void) | undefined;
  readonly #config: KubeConfig;
  #node: FileNode | undefined;
  /** The profile and namespace that the file was last brought in line with. */
  #seen: Pick<KubeConfig, 'context' | 'namespace'>;
  /** The profiles that have got their entries. */
  #profiles: readonly string[];
  /** The last text that was parsed; its content is undefined if it is no kubeconfig. */
  #parsed: { readonly text: string; readonly file: ConfigFile | undefined } | undefined;

  constructor(config: KubeConfig) {
    this.#config = config;
    this.#seen = { context: config.context, namespace: config.namespace };
    this.#profiles = [config.context];
    this.#store(profileConfig(config));
  }

  /** The file; undefined after its removal. */
  get node(): FileNode | undefined {
    this.#followProfile();
    return this.#node;
  }

  set node(node: FileNode | undefined) {
    this.#followProfile();
    this.#node = node;
    const file = this.#content();
    const context = file?.context.get(this.#linked(file));
    const namespace = textAt(context, 'namespace') || 'default';
    if (context && namespace !== this.#config.namespace) this.#config.namespace = namespace;
    this.#seen = { ...this.#seen, namespace: this.#config.namespace };
    this.onChange?.();
  }

  save(): SavedKubeconfig {
    return { node: this.#node, seen: this.#seen, profiles: this.#profiles };
  }

  load({ node, seen, profiles }: SavedKubeconfig): void {
    this.#node = node;
    this.#seen = seen;
    this.#profiles = profiles;
  }

  /** The namespace of the context in use. */
  get namespace(): string {
    this.#followProfile();
    return inUse(this.#content(), 'namespace') || 'default';
  }

  /** Writes the entries of the open profile anew and uses them. What is no kubeconfig is replaced. */
  restore(): void {
    this.#followProfile();
    const file = this.#content() ?? profileConfig(this.#config);
    this.#add(file, this.#config.context);
    file.current = this.#config.context;
    this.#store(file);
    this.onChange?.();
  }

  /** Adds kubeadm's cluster, or its context too, for the open profile. Returns whether the file lacked it. */
  addKubeadmName(section: keyof typeof KUBEADM_NAMES): boolean {
    this.#followProfile();
    const file = this.#content();
    if (!file || file[section].has(KUBEADM_NAMES[section])) return false;
    const own = profileConfig({ ...this.#config, ...KUBEADM_NAMES, namespace: 'default' });
    for (const part of section === 'cluster' ? [section] : SECTIONS)
      for (const [key, entry] of own[part]) if (!file[part].has(key)) file[part].set(key, entry);
    this.#store(file);
    return true;
  }

  /** Adds another context for the open profile. Returns whether the file lacked it. */
  addContext(name: string): boolean {
    this.#followProfile();
    const file = this.#content();
    const own = file?.context.get(this.#config.context);
    if (!file || !own || file.context.has(name)) return false;
    file.context.set(name, { ...own, namespace: 'default' });
    this.#store(file);
    return true;
  }

  /** Adds the entries of new profiles, and removes those of deleted ones. */
  async listProfiles(): Promise<void> {
    const names = await this.#config.others?.names();
    this.#followProfile();
    const [file, known] = [this.#content(), this.#profiles];
    if (!names || !file || names.join() === known.toSorted().join()) return;
    for (const name of names) if (!known.includes(name)) this.#add(file, name);
    for (const name of known.filter((old) => !names.includes(old))) {
      file.context.delete(name);
      file.cluster.delete(name);
    }
    this.#profiles = names;
    this.#store(file);
  }

  /** Opens the profile that the context in use names as its cluster. */
  async openChosen(): Promise<void> {
    this.#followProfile();
    const name = inUse(this.#content(), 'cluster');
    if (name === this.#config.cluster || !this.#profiles.includes(name)) return;
    if ((await this.#config.others?.names())?.includes(name)) await this.#config.others!.use(name);
  }

  #content(): ConfigFile | undefined {
    if (this.#node?.kind !== 'file') return undefined;
    const { text } = this.#node;
    if (this.#parsed?.text !== text) {
      const file = readConfig(ROOT_KUBECONFIG, text);
      this.#parsed = { text, file: typeof file === 'string' ? undefined : file };
    }
    return this.#parsed.file;
  }

  #store(file: ConfigFile): void {
    const text = configText(file);
    this.#parsed = { text, file };
    this.#node = this.#node?.kind === 'file' ? { ...this.#node, text } : fileNode(text, 0o600);
  }

  /** Returns the context that shares its namespace with the page. */
  #linked(file: ConfigFile): string {
    return file.context.has(this.#config.context) ? this.#config.context : file.current;
  }

  #add(file: ConfigFile, name: string): void {
    const isOpen = name === this.#config.context;
    const other = { ...this.#config, context: name, cluster: name, namespace: 'default' };
    const own = profileConfig(isOpen ? this.#config : other);
    if (!isOpen) own.context.set(name, { cluster: name, user: this.#config.user });
    if (!isOpen && file.user.has(this.#config.user)) own.user.clear();
    for (const section of SECTIONS)
      for (const [key, entry] of own[section]) file[section].set(key, entry);
  }

  #followProfile(): void {
    const { context, cluster, namespace } = this.#config;
    const isOther = context !== this.#seen.context;
    if (!isOther && namespace === this.#seen.namespace) return;
    this.#seen = { context, namespace };
    const file =
      this.#content() ?? (isOther && !this.#node ? profileConfig(this.#config) : undefined);
    if (!file) return;
    if (isOther && inUse(file, 'cluster') === cluster) {
      // The file has chosen this profile, so a namespace that it names wins.
      const own = textAt(file.context.get(this.#linked(file)), 'namespace');
      if (own !== '') this.#config.namespace = own;
    } else if (isOther) {
      if (!file.context.has(context)) this.#add(file, context);
      file.current = context;
    }
    if (!this.#profiles.includes(context)) this.#profiles = [...this.#profiles, context];
    this.#seen = { context, namespace: this.#config.namespace };
    const entry = file.context.get(this.#linked(file));
    if (entry) file.context.set(this.#linked(file), { ...entry, namespace: this.#seen.namespace });
    this.#store(file);
  }
}
