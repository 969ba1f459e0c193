# What services share: calls, read models and the feed.
sluice_modules(PURE feed history OTHERS auth diagnosis indexing rpc version views)
