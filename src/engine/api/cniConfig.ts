/** The configuration of the Pod network, in its ConfigMap and on each node. */
export const CNI_CONFIG = `{
  "cniVersion": "1.0.0",
  "name": "overlay",
  "plugins": [
    {"type": "overlay", "ipam": {"type": "host-local"}},
    {"type": "portmap", "capabilities": {"portMappings": true}}
  ]
}
`;

/** The names of the files that the runtime reads in its CNI folder. */
export const CNI_CONFIG_NAME = /\.(?:conf|conflist|json)$/;
