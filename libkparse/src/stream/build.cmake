# SPDX-License-Identifier: MIT
# Turns a connection's bytes into matched messages and events.
kparse_unit(frame stream/frame kparse)
kparse_unit(session stream/session kparse)
