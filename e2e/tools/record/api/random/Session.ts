import { goYaml } from '../../../../../src/engine/go/yaml/goYaml.ts';
import type { CaseRequest, CaseStep } from '../../../../../src/tooling/testing/golden/apiCase.ts';
import type { Dice } from '../../common/Dice.ts';
import type { Edit } from './edits.ts';
import { change, edited, jsonPatchOf, mergePatchOf, mistake, strategicPatchOf } from './edits.ts';

type Template = Readonly<Record<string, unknown>>;

/** An entry of `kinds` in `templates.yaml`. */
export interface KindTemplate {
  readonly resource: string;
  /** How often it is drawn; 1 when absent. */
  readonly weight?: number;
  readonly clusterScoped?: boolean;
  readonly manifest: Template & { readonly apiVersion: string };
  /** Requests to the object's subresources; `path` is the subresource. */
  readonly subresources?: readonly Template[];
  /** For a custom resource. */
  readonly definition?: Template;
}

/** The content of `templates.yaml`. */
export interface Templates {
  readonly kinds: readonly KindTemplate[];
  readonly namespace: Template;
  readonly limits: Template;
  readonly writeQuery: Template;
  readonly listQuery: Template;
  readonly deleteOptions: Template;
}

const TABLE = { Accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' };

/** The requests of a user who creates one object, works on it, and deletes it. */
export class Session {
  readonly steps: CaseStep[] = [];
  readonly collection: string;
  readonly path: string;
  readonly #dice: Dice;
  readonly #templates: Templates;
  readonly #kind: KindTemplate;
  readonly #name: string;
  /** The user's file: the last manifest without a mistake. */
  #manifest: unknown;

  /** `own` names the case's namespace, or its object if that is cluster-scoped. */
  constructor(dice: Dice, templates: Templates, kind: KindTemplate, own: string) {
    const { apiVersion } = kind.manifest;
    const root = apiVersion === 'v1' ? '/api/v1' : `/apis/${apiVersion}`;
    [this.#dice, this.#templates, this.#kind] = [dice, templates, kind];
    this.#name = kind.clusterScoped ? own : 'web';
    this.collection = `${root}${kind.clusterScoped ? '' : `/namespaces/${own}`}/${kind.resource}`;
    this.path = `${this.collection}/${this.#name}`;
    this.#manifest = this.#draw(this.#name);
  }

  /** Creates an object with a mistake; as a dry run where it could be in another case's way. */
  createMistaken(): void {
    const dice = this.#dice;
    const name = dice.chance(1, 10) ? dice.pick(['Web', 'my_app', '1st', 'a.b', '']) : 'other';
    const manifest = this.#draw(name && name + this.steps.length);
    const isShared = this.#kind.clusterScoped === true || this.#kind.resource === 'services';
    const query = { ...this.#query('writeQuery'), ...(isShared && { dryRun: 'All' }) };
    const body = edited(manifest, mistake(dice, manifest));
    this.#send({ method: 'POST', path: this.collection, query, body });
  }

  create(): void {
    if (this.#dice.chance(1, 3)) this.#apply(this.#manifest, 'kubectl');
    else this.#send({ method: 'POST', path: this.collection, body: this.#manifest });
  }

  /** Sends a change or a mistake in one of the ways to update. */
  update(): void {
    const dice = this.#dice;
    const before = this.#manifest;
    const isMistake = dice.chance(1, 3);
    const edit = isMistake ? mistake(dice, before) : change(dice, before, this.#draw(this.#name));
    const after = edited(before, edit);
    if (!isMistake && edit.value !== undefined) this.#manifest = after;
    dice.pick([
      () => this.#replace(after),
      () => this.#apply(after, dice.pick(['kubectl', 'helm'])),
      () => this.#patch('merge', mergePatchOf(before, edit)),
      () => this.#patch('strategic-merge', strategicPatchOf(before, edit)),
      () => this.#patch('json', jsonPatchOf(before, edit)),
    ])();
  }

  /** Sends a request to a subresource, or an update if the kind has none. */
  subresource(): void {
    const { subresources } = this.#kind;
    if (!subresources) return this.update();
    const request = this.#dice.draw({ $one: subresources }) as CaseRequest;
    const isMistake = request.body !== undefined && this.#dice.chance(1, 4);
    const edit: Edit | undefined = isMistake ? mistake(this.#dice, request.body) : undefined;
    const body = edit ? edited(request.body, edit) : request.body;
    this.#send({ ...request, path: `${this.path}/${request.path}`, body });
  }

  /** Gets the object or lists its kind, as objects or as a table. */
  read(): void {
    const isList = !this.#kind.clusterScoped && this.#dice.chance(1, 2);
    const what = isList ? { path: this.collection, query: this.#query('listQuery') } : {};
    const table = this.#dice.chance(2, 3) && { headers: TABLE, keys: 'rows' };
    this.#send({ method: 'GET', path: this.path, ...what, ...table });
  }

  delete(): void {
    const isList = !this.#kind.clusterScoped && this.#dice.chance(1, 6);
    const path = isList ? this.collection : this.path;
    this.#send({ method: 'DELETE', path, body: this.#dice.draw(this.#templates.deleteOptions) });
  }

  #draw(name: string): unknown {
    return edited(this.#dice.draw(this.#kind.manifest), {
      path: ['metadata', 'name'],
      value: name,
    });
  }

  #query(template: 'writeQuery' | 'listQuery'): Record<string, string> {
    return this.#dice.draw(this.#templates[template]) as Record<string, string>;
  }

  #send(request: CaseRequest): void {
    this.steps.push({ request });
  }

  #replace(manifest: unknown): void {
    let body = manifest;
    if (this.#dice.chance(2, 3)) {
      const value = `\${step.${this.steps.length}.metadata.resourceVersion}`;
      body = edited(manifest, { path: ['metadata', 'resourceVersion'], value });
      this.#send({ method: 'GET', path: this.path, keys: 'kind' });
    }
    this.#send({ method: 'PUT', path: this.path, query: this.#query('writeQuery'), body });
  }

  #patch(type: string, body: unknown): void {
    const headers = { 'Content-Type': `application/${type}-patch+json` };
    this.#send({
      method: 'PATCH',
      path: this.path,
      query: this.#query('writeQuery'),
      headers,
      body,
    });
  }

  #apply(manifest: unknown, fieldManager: string): void {
    const query = { fieldManager, ...(this.#dice.chance(1, 2) && { force: 'true' }) };
    const headers = { 'Content-Type': 'application/apply-patch+yaml' };
    const body = this.#dice.chance(1, 4) ? goYaml(JSON.parse(JSON.stringify(manifest))) : manifest;
    this.#send({ method: 'PATCH', path: this.path, query, headers, body });
  }
}
