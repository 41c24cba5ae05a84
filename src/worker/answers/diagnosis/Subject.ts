import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import type { Evidence } from './Evidence.ts';

/** An object that rules examine. */
export class Subject<T extends KubeObject = KubeObject> {
  readonly evidence: Evidence;
  readonly object: T;
  readonly key: string;
  readonly name: string;
  readonly namespace: string;

  constructor(evidence: Evidence, object: T) {
    this.evidence = evidence;
    this.object = object;
    this.key = objectKey(object);
    this.name = object.metadata?.name ?? '';
    this.namespace = object.metadata?.namespace ?? '';
  }

  /** Returns the key of an object in the same Namespace. */
  keyOf(kind: string, name = ''): string {
    return `${kind}/${this.namespace}/${name}`;
  }

  /** Returns the names of a kind's objects in the same Namespace. */
  namesOf(kind: string): readonly string[] {
    return this.evidence.list(kind, this.namespace).map((o) => o.metadata?.name ?? '');
  }

  /** Returns the keys of the objects that a request meets after this one. */
  next(): readonly string[] {
    return [];
  }
}
