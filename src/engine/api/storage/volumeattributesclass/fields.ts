import type { TypeOf } from '../../fields/Field.ts';
import { map, str } from '../../fields/Field.ts';
import { kindStruct } from '../../meta/ObjectMeta.ts';

/** Models: storage/v1 VolumeAttributesClass */
export const VOLUME_ATTRIBUTES_CLASS_FIELDS = kindStruct('v1.VolumeAttributesClass', {
  driverName: str({ required: true }),
  parameters: map(str()),
});

/** A decoded VolumeAttributesClass. */
export type VolumeAttributesClass = TypeOf<typeof VOLUME_ATTRIBUTES_CLASS_FIELDS>;
