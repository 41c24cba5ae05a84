import * as monaco from 'monaco-editor/editor';
import type { JSONSchema } from 'monaco-yaml';
import builtIn from 'virtual:kubernetes-schema';
import type { JsonSchema } from '../../../../engine/api/fields/jsonSchema.ts';
import { GATEWAY_GROUP } from '../../../../engine/api/gateway/fields.ts';
import { GATEWAY_KINDS } from '../../../../engine/api/gateway/unmodelled.ts';
import { fetchLate } from '../../../base/kit/fetchLate.ts';

const BUILT_IN = builtIn as JsonSchema;

const apiVersion = { enum: [`${GATEWAY_GROUP}/v1`, `${GATEWAY_GROUP}/v1beta1`] };

/** The built-in kinds, and only the names of those of Gateway API. */
const FIRST_SCHEMA: JsonSchema = {
  ...BUILT_IN,
  allOf: [
    ...BUILT_IN.allOf!,
    ...GATEWAY_KINDS.map((kind) => ({ if: { properties: { kind: { const: kind }, apiVersion } } })),
  ],
};

let latest = Promise.resolve(FIRST_SCHEMA);

/** Returns the schema of a text, unless its file is for another tool. */
export async function schemaFor(model: monaco.editor.ITextModel): Promise<JsonSchema | undefined> {
  return model.uri.path.endsWith('.yaml') ? latest : undefined;
}

/** Calls `update` with the fields of Gateway API once a text names its group. */
export function followSchema(update: (schema: JSONSchema) => unknown): void {
  let isAsked = false;
  const look = (model: monaco.editor.ITextModel): void => {
    if (
      isAsked ||
      !model.findNextMatch(GATEWAY_GROUP, { lineNumber: 1, column: 1 }, false, true, null, false)
    )
      return;
    isAsked = true;
    latest = fetchLate(() => import('../writing/gatewaySchema.ts')).then(
      ({ withGatewayFields }) => {
        const schema = withGatewayFields(BUILT_IN);
        update(schema as JSONSchema);
        return schema;
      },
      () => {
        // The next change tries again.
        isAsked = false;
        return FIRST_SCHEMA;
      },
    );
  };
  monaco.editor.onDidCreateModel((model) => {
    look(model);
    model.onDidChangeContent(() => look(model));
  });
}
