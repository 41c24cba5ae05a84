import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import type { ApiResponse } from '../../api/Request.ts';
import type { Environment } from '../Task.ts';
import type { Attributes } from './Attributes.ts';

/** The admitted object, or the response that ends or suspends the request. */
export type Admitted = { readonly object: KubeObject | undefined } | ApiResponse;

/** Runs the built-in mutating plugins once more, on an object that a webhook has changed. */
export type Readmit = (a: Attributes, env: Environment) => Admitted;

/**
 * A step of the admission chain. `admit` comes before validation and returns the object, changed or
 * not; `validate` comes after it. Either may refuse.
 */
export interface AdmissionPlugin {
  /** Upstream's name: `NamespaceLifecycle`. */
  readonly name: string;
  /** It is off unless `--enable-admission-plugins` names it. */
  readonly isOptional?: true;
  /** Built-in kinds whose requests it handles; all kinds, custom ones too, when absent. */
  readonly kinds?: readonly string[];
  /** Custom kinds that it handles besides `kinds`. One may have a built-in kind's name, as Longhorn's `Node` does. */
  readonly customKinds?: readonly string[];
  /** It tells the witness of its changes and refusals itself. */
  readonly takesNotes?: true;
  admit?(a: Attributes, env: Environment, readmit: Readmit): KubeObject | undefined | Refusal;
  validate?(a: Attributes, env: Environment): Refusal | undefined;
  /** Returns warnings for a request that is admitted. */
  warnings?(a: Attributes, env: Environment): readonly string[];
}

/** Returns whether `--disable-admission-plugins` names a plugin. */
export function isDisabled(name: string, env: Environment): boolean {
  const names = env.settings?.disabledPlugins;
  return names !== undefined && names.length > 0 && names.includes(name);
}

/** Returns whether `--enable-admission-plugins` names a plugin. */
export function isEnabled(name: string, env: Environment): boolean {
  return env.settings?.enabledPlugins?.includes(name) === true;
}

/** A request that a plugin refused. */
export class Refusal {
  readonly response: ApiResponse;

  constructor(response: ApiResponse) {
    this.response = response;
  }
}
