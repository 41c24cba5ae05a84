import { findImage } from './images/catalogue.ts';
import { hasCredentialsFor, lookUpImage, pullError } from './images/registry.ts';
import { ContainerFiles } from './runtime/files/ContainerFiles.ts';
import { modelNamed } from './programs/models.ts';
import { standInNote } from './programs/standIn.ts';
import { hasProgram, startProgram } from './programs/startProgram.ts';
import { filePods } from './manifestFolder.ts';
import { builtFacts, onBaseImage } from './images/builtImage.ts';

const IMAGE_CODE = {
  findImage,
  builtFacts,
  onBaseImage,
  lookUpImage,
  pullError,
  hasCredentialsFor,
  ContainerFiles,
  hasProgram,
  startProgram,
  modelNamed,
  standInNote,
  filePods,
};

/**
 * Returns the catalogue and the programs of images. The browser loads this module after the boot,
 * so the rest of the engine uses them only through this function.
 */
export function imageCode(): typeof IMAGE_CODE {
  return IMAGE_CODE;
}
