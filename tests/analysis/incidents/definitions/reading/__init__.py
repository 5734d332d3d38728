# SPDX-License-Identifier: MIT
"""What the definitions share: packets, messages, and the joining of measurements into lines."""
