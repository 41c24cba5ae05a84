import type * as monaco from 'monaco-editor/editor';
import builtIn from 'virtual:kubernetes-schema';
import type { JsonSchema } from '../../../../engine/api/fields/jsonSchema.ts';
import { GATEWAY_GROUP } from '../../../../engine/api/gateway/fields.ts';
import { GATEWAY_KINDS } from '../../../../engine/api/gateway/unmodelled.ts';
import { fetchLate } from '../../../base/kit/fetchLate.ts';

const BUILT_IN: JsonSchema = builtIn;

const apiVersion = { enum: [`${GATEWAY_GROUP}/v1`, `${GATEWAY_GROUP}/v1beta1`] };

/** The built-in kinds, and only the names of those of Gateway API. */
const FIRST_SCHEMA: JsonSchema = {
  ...BUILT_IN,
  allOf: [
    ...BUILT_IN.allOf!,
    ...GATEWAY_KINDS.map((kind) => ({ if: { properties: { kind: { const: kind }, apiVersion } } })),
  ],
};

let withGateway: JsonSchema | undefined;

/** Returns the schema of a text, unless its file is for another tool. The fields of Gateway API load once a text names its group. */
export async function schemaFor(model: monaco.editor.ITextModel): Promise<JsonSchema | undefined> {
  if (!model.uri.path.endsWith('.yaml')) return undefined;
  if (
    !withGateway &&
    model.findMatches(GATEWAY_GROUP, false, false, true, null, false, 1).length > 0
  ) {
    // If the download fails, the next call tries again.
    const code = await fetchLate(() => import('../writing/gatewaySchema.ts')).catch(
      () => undefined,
    );
    withGateway ??= code?.withGatewayFields(BUILT_IN);
  }
  return withGateway ?? FIRST_SCHEMA;
}
