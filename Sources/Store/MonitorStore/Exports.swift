// The protocols, keys and transactions are part of this library. Their own module lets the monitor compile without the engines.
@_exported import StoreModel
