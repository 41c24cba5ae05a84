/**
 * With more endpoints the iptables mode omits their comments, and makes no hourly full sync.
 * Models: pkg/proxy/iptables/proxier.go largeClusterEndpointsThreshold
 */
export const LARGE_CLUSTER_ENDPOINTS = 1000;
