// The record types are separate modules so that they compile in parallel. Users of the library import only this one.
@_exported import CephCluster
@_exported import CephCommon
@_exported import CephPlacement
