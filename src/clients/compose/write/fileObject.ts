import { isUtf8 } from '../../../engine/go/bytes.ts';
import { base64Encode } from '../../../engine/go/base64.ts';
import type { Made } from './Project.ts';

/** Returns whether the bytes of a file can be written into a manifest as they are. */
export function isText(content: string): boolean {
  return isUtf8(content) && !content.includes('\0');
}

/** Returns a Secret or a ConfigMap with the exact bytes of one file, under a key with its own name. */
export function fileObject(name: string, content: string, isSecret: boolean): Made {
  const [textField, bytesField] = isSecret ? ['stringData', 'data'] : ['data', 'binaryData'];
  const data = isText(content)
    ? { [textField]: { [name]: content } }
    : { [bytesField]: { [name]: base64Encode(content) } };
  return {
    object: {
      apiVersion: 'v1',
      kind: isSecret ? 'Secret' : 'ConfigMap',
      metadata: { name },
      ...data,
    },
    purpose: isSecret
      ? {
          en: 'is mounted as a file; keep it out of Git',
          ko: '파일로 마운트됩니다. Git에 올리지 마세요',
        }
      : { en: 'is mounted as a file', ko: '파일로 마운트됩니다' },
  };
}
