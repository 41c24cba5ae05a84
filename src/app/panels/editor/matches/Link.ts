import type { YamlEntry } from '../writing/scanYaml.ts';

/** A value, and the one that it must match. */
export interface Link {
  readonly from: YamlEntry;
  readonly to: YamlEntry;
  /** What `to` is. A process listens on a `socket`, while a `containerPort` is only declared. */
  readonly is:
    | 'podLabel'
    | 'label'
    | 'name'
    | 'key'
    | 'volume'
    | 'port'
    | 'portName'
    | 'listener'
    | 'socket'
    | 'containerPort'
    | 'setting';
  /** It is `begun` while `from` is being typed, and can still become `to`. */
  readonly state: 'matches' | 'differs' | 'begun';
  /** The part of `from` that names a Service. */
  readonly host?: string;
}
